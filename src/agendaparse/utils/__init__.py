"""Private helpers that know nothing about council papers. They import nothing from the package but its errors."""

"""Bundle the modules that are imported by name, the data files and the optional C library."""

from PyInstaller.utils.hooks import collect_data_files, collect_dynamic_libs, collect_submodules

hiddenimports = collect_submodules("agendaparse", filter=lambda name: "-" not in name, on_error="ignore")
datas = collect_data_files("agendaparse")
binaries = collect_dynamic_libs("agendaparse", search_patterns=["compiled-*.so"])

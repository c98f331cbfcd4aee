"""The wording of tables: column headers, periods, statuses and colours."""

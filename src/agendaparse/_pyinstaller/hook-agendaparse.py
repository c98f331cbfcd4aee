"""Bundle the modules that are imported by name, and the data files."""

from PyInstaller.utils.hooks import collect_data_files, collect_submodules

hiddenimports = collect_submodules("agendaparse", filter=lambda name: "-" not in name, on_error="ignore")
datas = collect_data_files("agendaparse")

#!/bin/sh
# Build a Windows Python that runs under Wine, with agendaparse[all] and pytest. Run it again after changing the code.
# Usage, in the project's root on x86-64 Linux:  sh tools/windows/setup.sh FOLDER
# Needs python3, micromamba and: apt-get install --no-install-recommends wine wine64 binutils
set -eu
for program in micromamba wine; do
    command -v $program > /dev/null || { echo "$program is not installed. The top of $0 lists what is needed." >&2; exit 1; }
done
mkdir -p "${1:?usage: setup.sh FOLDER}"
target=$(cd "$1" && pwd)
site=$target/windows/Lib/site-packages

if [ ! -e "$target/windows/python.exe" ]; then
    micromamba create -y -q --platform win-64 -p "$target/windows" -c conda-forge python=3.14
    rm -rf "$target/windows/lib"  # made in the layout of Linux, and would hide Lib
fi
# uv, unlike pip, evaluates environment markers for the target platform.
[ -e "$target/uv/bin/uv" ] || python3 -m pip install -q --target "$target/uv" uv
"$target/uv/bin/uv" pip install -q --python python3 --python-platform windows --python-version 3.14 --only-binary :all: \
    --target "$site" -r pyproject.toml --extra all --extra fixtures -c constraints.txt pip hatchling pytest hypothesis jsonschema reportlab

cat > "$target/python" <<'END'
#!/usr/bin/env bash
here=$(cd "$(dirname "$0")" && pwd)
export WINEPREFIX=$here/wine WINEPATH=Z:$here/windows/Library/bin WINEDEBUG=-all LC_ALL=C.UTF-8
# No downloads of Mono or Gecko. Wine 8's WMI and C runtime are incomplete.
export WINEDLLOVERRIDES='mscoree,mshtml,wbemprox,winedbg.exe,winemenubuilder.exe=;ucrtbase=n,b'
unset PYTHONDONTWRITEBYTECODE
set -o pipefail
[ -d "$WINEPREFIX" ] || wine winecfg -v win10 >/dev/null 2>&1
wine "$here/windows/python.exe" "$@" </dev/null 2>&1 | cat
END
chmod +x "$target/python"

# Wine 8 lacks two functions of Windows 10: CopyFile2, which shutil can do without, and ProcessPrng, which Rust needs.
echo 'import _winapi; vars(_winapi).pop("CopyFile2", None)' > "$site/wine.pth"
(
    cd "$target"
    printf 'EXPORTS\nProcessPrng = advapi32.SystemFunction036\n' > prng.def
    as -o prng.o </dev/null
    objcopy -O pe-x86-64 prng.o
    ld -m i386pep --shared -e 0 -o windows/bcryptprimitives.dll prng.def prng.o
    rm prng.def prng.o
)

"$target/python" -m pip --isolated install -q --no-index --no-deps --no-build-isolation --no-compile --no-warn-script-location .
"$target/python" -m agendaparse --version

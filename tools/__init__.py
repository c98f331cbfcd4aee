"""Programs for contributors: benchmarks, and the training of fitted weights."""

import os

# The converters and OCR engines that we compare with load onnxruntime. Child processes inherit the setting.
os.environ["ORT_DISABLE_TELEMETRY"] = "1"

"""OCR: recognises text in images, with positions and confidence; wraps ONNX Runtime."""

import os

# The official builds of ONNX Runtime send telemetry unless this is set before they are loaded.
os.environ["ORT_DISABLE_TELEMETRY"] = "1"

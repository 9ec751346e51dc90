"""Recognises text in pictures, with positions and confidence; the only door to ONNX Runtime."""

import os

# The official builds of ONNX Runtime send telemetry unless this is set before they are loaded.
os.environ["ORT_DISABLE_TELEMETRY"] = "1"

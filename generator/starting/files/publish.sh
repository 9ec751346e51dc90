#!/bin/sh
# The server hook that version 0.1 installed runs the publishing script at this path.
exec sh "$(dirname "$0")/../../scaffold/files/publish.sh" "$@"

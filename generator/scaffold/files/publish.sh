#!/bin/sh
# A server's hook runs the publishing script at this path, whatever moves inside the package.
exec sh "$(dirname "$0")/../../admin/county/files/publish.sh" "$@"

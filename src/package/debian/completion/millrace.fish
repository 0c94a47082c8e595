# Loaded on the first completion, so that the script always matches the installed version.
millrace completion fish | source

# shellcheck shell=bash
# Functions for the cases whose services run images.

# service KEYS writes a compose.yaml whose only service, app, has these keys.
service() {
  printf 'services:\n  app: { %s }\nvolumes: { state: }\n' "$1" >compose.yaml
}

# run [OPTION...] runs app.yaml, and keeps its logs.
run() {
  rm -rf logs && seedbed run app.yaml --verbose --logs logs "$@"
}

# run_script FILE [KEYS [OPTION...]] runs a script in image.tar, as a service with these further keys.
run_script() {
  service "image: ./image.tar, command: sh /script.sh, configs: [script.sh], ${2-}"
  echo "configs: { script.sh: { file: $1 } }" >>compose.yaml
  run "${@:3}"
}

# printed [NODE] shows the lines that a service has printed, without their times and separated by bars.
printed() {
  grep -v seedbed: "logs/${1-app}.log" | cut -d ' ' -f 2- | paste -sd '|'
}

# stand_in TOOL SCRIPT installs a substitute for docker, podman or skopeo, which logs to the file `calls`.
stand_in() {
  mkdir -p bin
  printf '#!/bin/sh\nPATH=/usr/bin:/bin\ncd %q\necho "$*" >>calls\n%s\n' "$PWD" "$2" >"bin/$1"
  chmod +x "bin/$1"
}

# offline ARGUMENT... starts Seedbed with only those substitutes in its PATH, so it can contact no registry.
offline() {
  env PATH="$PWD/bin" "$(command -v seedbed)" "$@"
}

# Set the project variable SEEDBED_ARCHIVE (Settings > CI/CD) to the URL of a Seedbed archive,
# seedbed-VERSION-linux-x86_64.tar.gz.
seedbed:
  image: debian:bookworm
  script:
    - apt-get update
    # Install or build your server here. Seedbed names any program in `needs` that is missing.
    - apt-get install -y --no-install-recommends ca-certificates curl @needs@
    - mkdir .seedbed && curl -fsSL "$SEEDBED_ARCHIVE" | tar -xz -C .seedbed --strip-components=1
    - .seedbed/bin/seedbed sweep scenario.yaml --seeds 1..10 --junit seedbed.xml
  artifacts: { when: always, reports: { junit: seedbed.xml } }

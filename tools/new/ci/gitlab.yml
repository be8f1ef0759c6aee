# Set the project variable SEEDBED_ARCHIVE (Settings > CI/CD) to the URL of a Seedbed archive,
# seedbed-VERSION-linux-x86_64.tar.gz.
@job@:
  image: @image@
  variables: { SEEDBED: .seedbed/bin/seedbed }
  script:
@installation@    # Install or build anything else here. Seedbed names any program in `needs` that is missing.
    - mkdir .seedbed && curl -fsSL "$SEEDBED_ARCHIVE" | tar -xz -C .seedbed --strip-components=1
    - python3 @script@ 10min
  artifacts: { when: always, paths: [seedbed-results], reports: { junit: seedbed-results/junit.xml } }

@job@:
  stage: @stage@
  image: @image@
  variables: { SEEDBED: .seedbed/bin/seedbed }
  # The pipeline's defaults for these keys were written for another image.
  before_script: []
  after_script: []
  services: []
  # The journal lets each run go on with the experiments that the previous one has left.
  cache: { key: $CI_JOB_NAME_SLUG, paths: [.seedbed-journal], when: always }
  script:
@installation@    # Install or build anything else that your tests need here.
@tests@  artifacts: { when: always, paths: [seedbed-results], reports: { junit: seedbed-results/junit.xml } }

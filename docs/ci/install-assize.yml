# A GitHub action that installs Assize in a debian:12 container. Copy this file to
# .github/actions/install-assize/action.yml in your repository, and set the two defaults below.
# The first job builds the Debian package. Later jobs take the package from the cache.
name: Install Assize
description: Builds the Debian package of Assize once, caches it, and installs it.

inputs:
  repository:
    description: The Git URL of Assize.
    default: REPLACE-WITH-THE-URL-OF-ASSIZE
  revision:
    description: A commit or a tag. Do not use a branch, because the cache would not follow it.
    default: REPLACE-WITH-A-COMMIT

runs:
  using: composite
  steps:
    - id: cache
      uses: actions/cache/restore@v4
      with:
        path: .assize-package
        key: assize-debian12-${{ runner.arch }}-${{ inputs.revision }}
    - name: Build the package
      if: steps.cache.outputs.cache-hit != 'true'
      shell: bash
      env:
        ASSIZE_REPOSITORY: ${{ inputs.repository }}
        ASSIZE_REVISION: ${{ inputs.revision }}
      run: |
        clone=$(mktemp -d)
        git clone "$ASSIZE_REPOSITORY" "$clone"
        (cd "$clone" && git checkout --detach "$ASSIZE_REVISION" && ./assize package)
        mkdir -p .assize-package
        cp "$clone"/build/packages/assize_*.deb .assize-package/
    # The package is saved now, so that it is cached even if a later step of the job fails.
    - if: steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v4
      with:
        path: .assize-package
        key: ${{ steps.cache.outputs.cache-primary-key }}
    - name: Install the package
      shell: bash
      run: |
        apt-get install --yes ./.assize-package/assize_*.deb
        # `--seed commit` reads the revision of your repository, which another user owns here.
        git config --global --add safe.directory "$PWD"

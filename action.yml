name: Assize
description: Searches for the faults that lose records in your Kafka scenarios or configuration.

inputs:
  command:
    description: >
      The command to run, which is `hunt` or `audit`. Without a command, the action only installs
      the program `assize` for the later steps of the job.
    default: ""
  arguments:
    description: >
      The files and options of the command. Quotes keep words together, and patterns such as *.toml
      are expanded. Variables and commands are not expanded.
    default: ""
  wheel:
    description: >
      The path or URL of a wheel of Assize. By default, the action downloads the wheel from the
      GitHub release that has the same tag as the action.
    default: ""
  token:
    description: The token with which the action downloads the release.
    default: ${{ github.token }}

outputs:
  exit-code:
    description: The exit code of the command. The step fails unless it is 0.
    value: ${{ steps.run.outputs.exit-code }}

runs:
  using: composite
  steps:
    - name: Install Assize
      shell: bash
      run: '"$GITHUB_ACTION_PATH/.github/action/install"'
      env:
        ASSIZE_WHEEL: ${{ inputs.wheel }}
        ASSIZE_REPOSITORY: ${{ github.action_repository }}
        ASSIZE_TAG: ${{ github.action_ref }}
        GH_TOKEN: ${{ inputs.token }}
    - name: Run Assize
      id: run
      if: inputs.command != '' || inputs.arguments != ''
      shell: bash
      run: 'python3 -I "$GITHUB_ACTION_PATH/.github/action/run.py"'
      env:
        ASSIZE_COMMAND: ${{ inputs.command }}
        ASSIZE_ARGUMENTS: ${{ inputs.arguments }}

# The hand-written part of each page in docs/commands. Usage, operands and flags come from the program's help.
#
# An example runs its lines in a copy of the scene `in` (scenes.mjs; default: applied). `edit` first replaces a text in
# shop.yaml. `<digest>` and `<id>` stand for the last digest and lock that were printed, also by a line of `after`, which
# is not shown. `exit` is the last line's code (default 0), and `lines` cuts each output.
# `exits` has the codes besides 1 and 3; null stands for a code's usual meaning.

demo:
  purpose: Shows a plan, an apply, a change by hand and its repair, on the built-in emulator. You need no account and no network, and the demo leaves no file behind.
  see: "[the tutorial](../tutorial.md)"
  exits: { 0: The demo has ended. }
  examples:
    - { title: Watch the short tour, in: empty, run: [demo], lines: 16 }
    - { title: See the whole output of each command, in: empty, run: [demo -v], lines: 12 }

init:
  purpose: Starts a repository with a first playbook, an `infra.yaml`, and a schema for your editor. Unlike `terraform init`, it downloads nothing. Run it again only with `--access`, which updates [a pipeline's roles](../guides/pipeline-roles.md).
  see: "[the tutorial](../tutorial.md), pipelines on [GitHub](../ci.md), on [GitLab](../guides/gitlab.md) and [for Yandex Cloud](../guides/yandex-pipeline.md), [Yandex Cloud](../reference/yandex.md)"
  exits: { 0: The files are written. }
  examples:
    - { title: Start a repository, in: empty, run: [init --project acme-shop --yes] }
    - title: Start one with a pipeline for GitHub Actions
      text: |-
        The workflows pin `actions/checkout` and `actions/setup-node` to commits, so keep those up to date. On GitHub Enterprise Server, pass `--issuer`, and write your runners' label in `runs-on`.
      in: empty
      run: [init --ci github --project acme-shop --repository-id 4711 --yes]

import:
  purpose: |-
    Writes a playbook from resources that already exist, or from a Terraform state. It changes neither the cloud nor the event log. To own the resources, run [`infra adopt`](adopt.md) on that playbook.

    From Terraform, prefer a state to a plan's JSON. The JSON loses unknown values that pass through `locals` or `dynamic` blocks. If a state has resources of both clouds, pass one cloud's credential with `--credential`. Set the other as the stack's `credential` in config.yaml.
  see: "[existing resources](../guides/existing-resources.md), [coming from Terraform](../guides/from-terraform.md)"
  exits: { 0: The playbook is written., 4: null, 6: null }
  examples:
    - title: Import the topics of a project
      text: |-
        `--kind` also takes `folder`, `project`, `billing_link`, `service` and `binding`.
      run: [import --from projects/acme-shop --kind pubsub.topics --emulator]
    - title: Write the playbook to a file, and check it
      run: [import --from projects/acme-shop --kind run.services --out web.yaml --emulator, validate web.yaml]

inventory:
  purpose: Lists what exists in an organisation, folder or project, whoever made it. For the resources that your stacks own, use [`infra show`](show.md).
  see: "[existing resources](../guides/existing-resources.md)"
  exits: { 0: The list is printed., 4: null, 6: null }
  examples:
    - { title: List a project, run: [inventory --from projects/acme-shop --emulator], lines: 20 }
    - { title: List one kind of resource, run: [inventory --from projects/acme-shop --kind run.services --emulator] }

plan:
  purpose: Compares your playbooks with the live cloud, and shows what an apply would change. It changes nothing. The plan ends with a *digest*, a hash of those changes, which you give to [`infra apply`](apply.md).
  see: "[concepts](../concepts.md), [output formats](../reference/formats.md), [deletion](../reference/deletion.md)"
  exits:
    0: The plan was made, with or without changes.
    2: With `--detailed-exitcode`, the plan has changes or an open edit. A changed protection or `authoritative` counts, and so does a step's own `guard`.
    4: A step that may write lacks its credential, or the cloud refuses a credential or a permission.
    5: A guard or a policy refuses the plan.
    6: null
  examples:
    - { title: Plan a new image, run: [plan --set release=v2 --emulator] }
    - title: Plan one step with --target
      text: "`--target` takes that step and the steps that it depends on. `--exclude` leaves a step out."
      in: written
      run: [plan --target orders --emulator]
    - title: Delete what has left the playbook
      text: |-
        Here the topic has got another name. The plan deletes the old topic, unless you pass `--no-prune`.

        To delete only some of the removed resources, give `--target` or `--exclude` their URN, or the name of their former step. `--exclude` also leaves out the steps that depend on the excluded step. The plan keeps the former resources of those steps too.
      in: renamed
      run: [plan --brief --emulator]

apply:
  purpose: Carries out a plan that you have reviewed. It plans again first, and refuses if the changes are no longer those of your digest. At a terminal you can leave `--confirm` out; `apply` then shows the plan and asks.
  see: "[applying from a script](../reference/command-line.md#applying-from-a-script-auto-approve), [rolling back a deploy](../guides/releasing.md#roll-back-a-deploy)"
  exits:
    0: Every change was made, apart from [a few deletes that may wait](../reference/errors.md#exit-codes).
    2: A change was held back, an edit is open, or a stack needs a second plan.
    4: null
    5: null
    6: null
    7: null
    8: null
  examples:
    - title: Apply a reviewed plan
      text: The digest is from `infra plan --set release=v2`. The stored plan has that value, so you don't repeat it.
      after: [plan --set release=v2 --emulator]
      run: [apply --emulator --confirm <digest>]
    - title: A digest confirms no other change
      after: [plan --set release=v2 --emulator]
      run: [apply shop.yaml --set release=v3 --emulator --confirm <digest>]
      exit: 5

output:
  purpose: Prints the `outputs` of a playbook. There is no state file, so it reads the values from the cloud. It never prints a secret.
  see: "[playbooks](../reference/playbook.md)"
  exits: { 0: The outputs are printed., 4: null, 6: "A read failed, or the output that you named does not exist yet." }
  examples:
    - { title: Print all outputs, run: [output --emulator] }
    - { title: Print one value for a script, run: [output url --emulator] }

destroy:
  purpose: Deletes the resources that a playbook declares and its stack owns. It shows a plan first, and deletes only once you confirm it. Protected resources, such as databases, stay.
  see: "[deletion and protection](../reference/deletion.md)"
  exits:
    {
      0: "The plan was made, or everything was deleted.",
      2: "A resource stays, for example because it is protected.",
      4: null,
      5: null,
      6: null,
      7: null,
      8: null,
    }
  examples:
    - title: Destroy a stack
      text: |-
        `destroy` deletes the resources of steps that you have removed only if you pass `--prune`, whatever the playbook says about pruning. Once `destroy` has begun on a stack, other stacks can't read that stack's outputs.

        `destroy` ignores the order that an environment's `after` sets. An ephemeral stack may have no playbook any more. `destroy` then signs in as the playbooks in your checkout do, or else with the stack's `credential` in config.yaml.
      run: [destroy --emulator, destroy --emulator --confirm <digest>]
    - { title: Destroy one resource, run: [destroy --target web --emulator] }

exec:
  purpose: Runs a playbook one step at a time, as NoETL does, and prints a line of JSON for each. Use it for playbooks that were written for NoETL. For anything else, use [`infra plan`](plan.md) and [`infra apply`](apply.md).
  see: "[coming from NoETL](../guides/noetl.md)"
  exits: { 0: Every step succeeded., 2: An applied step has an open edit., 4: null, 5: null, 6: null, 7: null }
  examples:
    - { title: Try a step without changing anything, in: written, run: [exec shop.yaml --target orders --emulator] }
    - title: Run it
      text: "Here the playbook's `defaults` have `dry_run: false`."
      in: written
      edit: ["reconcile: enforce", "reconcile: enforce, dry_run: false"]
      run: [exec shop.yaml --target orders --emulator]

ci:
  purpose: Runs in a job of GitHub Actions or GitLab CI. It posts the plan on a pull request, applies that plan after the merge, and keeps an issue open while there is drift, or an unmanaged resource. [`infra init --ci`](init.md) writes the jobs for you.
  see: "pipelines on [GitHub](../ci.md), on [GitLab](../guides/gitlab.md) and for [Yandex Cloud](../guides/yandex-pipeline.md)"
  exits:
    {
      0: "The job has done its work. Findings of `drift`, held deletes of removed steps and open edits also give 0.",
      2: The command that it ran left something else to do.,
      4: null,
      5: "`infra` refused to go on, or the plan has a blocked step.",
      6: null,
      7: null,
    }
  examples:
    - title: Post the plan on a pull request
      text: |-
        This job stores no plan beside the event log. So `ci apply` can't check the plan's age with `--max-age`.
      job: pull_request
      run: [ci plan --stack prod -- --set release=v2 --emulator]
    - title: Check for drift on a schedule
      text: |-
        `ci drift` always adds `--grants`, so it also finds roles that were granted by hand.
      job: schedule
      run: [ci drift --stack prod -- --emulator]

show:
  purpose: Shows what is there now. Alone, it lists the resources that your stacks own, from the event log. With a step's name or a resource's URN, it reads that resource from the cloud.
  see: "[how commands find playbooks](../reference/command-line.md#how-commands-find-playbooks), [secrets](../reference/secrets.md)"
  exits:
    {
      0: The list or the resource is printed.,
      4: null,
      6: "The resource is gone, or the cloud or the log could not be read.",
    }
  examples:
    - title: List the owned resources (state list)
      text: This is what `terraform state list` does. A narrow window shortens the names, as in `history`; `-v` and a pipe get them whole. A renamed step keeps its old name here until the next apply.
      run: [show --emulator]
    - title: Show one resource (state show)
      text: These are live values, so the label that somebody changed by hand shows. Secrets are hidden, and so are the variables and arguments that the step does not declare.
      in: drifted
      run: [show orders --emulator]

history:
  purpose: |-
    Lists the runs that changed something, newest first: when, who, [which commit](../reference/event-log.md#a-runs-commit), which stack, and which fields. It reads only the event log, so for changes that people made by hand, use [`infra drift --who`](drift.md).

    A run's heading counts its changes, and the requests that failed or have an unknown outcome. It does not say that the apply succeeded: the log does not record a step that never started, or whether a resource became ready later.
  see: "[`infra why`](why.md) for one resource, [rolling back a deploy](../guides/releasing.md#roll-back-a-deploy)"
  exits: { 0: "The runs are printed, or there are none.", 6: The log could not be read. }
  examples:
    - { title: See the latest changes, in: released, run: [history --limit 5 --emulator] }
    - title: See what changed on one day
      text: Days are in UTC. You can also give a time with its zone, or an age such as `--since 7d`.
      in: released
      run: [history --since 2026-03-03 --until 2026-03-03 --emulator]

drift:
  purpose: Finds changes that were made outside `infra`. It compares each owned resource with the values that you last applied, and changes nothing. With `--from-terraform`, it compares the cloud with Terraform's states instead.
  see: "[handling drift](../guides/drift.md), [drift from Terraform's states](../guides/watching-terraform.md#what-is-compared)"
  exits:
    {
      0: There is no drift.,
      2: "A resource differs, lacks an open edit, is missing, or could not be checked.",
      4: null,
      6: null,
    }
  examples:
    - title: Check a stack
      text: |-
        If your stacks have different values for one secret variable, run `drift --stack NAME` for each stack, with that stack's value.

        Say a step's input or an output reads another step's result, and that result has changed. `drift` then reports the step or output as modified. It needs your playbook for this check, and skips a value that a template transforms.
      run: [drift --stack prod --emulator]
    - title: Find a change that was made by hand
      text: |-
        Add `--who` to see who made each change. It finds no author for Google's liens, or for Yandex's buckets, registries and service account keys.

        To silence a finding, write an `ignore` entry in infra.yaml. An entry for a project hides none of the project's grants. For a changed output, write `field: outputs.NAME`, and the URN of the resource that the output reads. If you don't own that resource, the URN is `infra:stacks:output:STACK/NAME`.
      in: drifted
      run: [drift --stack prod --emulator]
      exit: 2
    - title: Find a change behind Terraform's back
      text: |-
        The report shows some names as `***redacted***`. An `ignore` entry with that text covers all of those names. On Yandex Cloud, `--who` can't tell Terraform's writes from other writes by the same account.
      in: terraformed
      run: [drift --from-terraform terraform.tfstate --emulator]
      exit: 2

orphans:
  purpose: Lists the resources that a stack still owns, but that no playbook declares any more. It changes nothing. To delete them, [plan](plan.md) and apply. Or keep them with [`infra forget`](forget.md).
  see: "[ownership](../reference/ownership.md), [cleaning up a project](../guides/cleaning-up.md)"
  exits: { 0: Nothing was found., 2: Something was found., 4: null, 6: null }
  examples:
    - { title: Check a stack, run: [orphans --emulator] }
    - title: Find a topic that has left the playbook
      text: |-
        To see only new findings, give `--known` an earlier JSON report. A known resource may then show the dependents that it had in that report. Run without `--known` to read them afresh.
      in: renamed
      run: [orphans --emulator]
      exit: 2

adopt:
  purpose: Records live resources as yours, as they are now. Use it after [`infra import`](import.md), or to accept a change that somebody made by hand. It shows a plan first, which you confirm.
  see: "[existing resources](../guides/existing-resources.md), [handling drift](../guides/drift.md)"
  exits:
    {
      0: "The plan was made, or the resources are adopted.",
      2: Something is left to do.,
      4: null,
      5: null,
      6: null,
      8: null,
    }
  examples:
    - { title: Take over existing resources, in: unowned, run: [adopt --emulator, adopt --emulator --confirm <digest>] }
    - title: Accept a change, and edit the playbook to match
      text: |-
        If the value comes from a variable, `--write` looks for that variable's uses only in the playbooks that infra.yaml lists. If several stacks share the variable, `--write` puts the new value into this stack's own file of variables.
      in: drifted
      run: [adopt --target orders --write --emulator]

forget:
  purpose: Stops owning a resource, and leaves it as it is in the cloud, as `terraform state rm` does. Remove its step too, or the next apply owns it again.
  see: "[ownership](../reference/ownership.md)"
  exits:
    {
      0: "The preview is printed, or the resource is forgotten.",
      5: "The resource is not owned, the digest is out of date, or the stack is locked.",
      6: The log could not be read or written.,
    }
  examples:
    - { title: Forget one resource (state rm), run: [forget web --emulator, forget web --emulator --confirm <digest>] }
    - title: Forget a whole stack
      text: |-
        On Yandex Cloud, forgotten resources keep the labels with which `infra` marked them as its own.
      run: [forget --stack prod --emulator]

why:
  purpose: Shows everything that the event log knows about one resource. Given a user, group or service account, it lists that member's roles and the steps that grant them.
  see: "[`infra history`](history.md) for all resources, [what a member may do](../reference/grants.md#what-a-member-may-do)"
  exits: { 0: The answer is printed., 4: null, 6: null }
  examples:
    - { title: See the history of a resource, in: released, run: [why web --emulator] }
    - { title: See what a member may do, in: granted, run: ["why group:support@acme.example --emulator"] }

log:
  purpose: |-
    Works on the event log, the append-only record that `infra` keeps in place of a state file. For everyday questions, [`infra history`](history.md) and [`infra show`](show.md) are easier to read.

    `log copy` to a `gs://` or `s3://` URL writes to the real bucket, even after a rehearsal on the emulator.
  see: "[the event log](../reference/event-log.md), [a team's log](../guides/teams.md)"
  exits:
    { 0: The command succeeded., 4: null, 5: A row was changed or removed., 6: The log could not be read or written. }
  examples:
    - { title: Print the newest rows, run: [log show --limit 3 --emulator] }
    - { title: Check that nobody has edited the log, run: [log verify --emulator] }
    - { title: List what was owned on a past day, in: released, run: [log owned --at 2026-03-02 --emulator] }

validate:
  purpose: |-
    Checks syntax, templates, inputs, references and policies, as a plan would before its first request. It needs no network, credentials, secrets or event log, and writes nothing, so it suits a pre-commit hook. Warnings don't fail it.

    Without a playbook, it checks every stack of `infra.yaml`. A stack whose name is a pattern, such as `pr-*`, is checked under the name `pr-1`. If it needs a variable that only your pipeline sets, the result names it as not checked. The folders that your playbooks upload must exist. Only [`infra plan`](plan.md) can tell whether the cloud allows a change.
  see: "[checking before a commit](../reference/command-line.md#check-before-a-commit-pre-commit-hook), [`infra fmt`](fmt.md), [policies](../guides/policies.md)"
  exits: { 0: The playbooks are valid. }
  examples:
    - { title: Check the repository, in: written, run: [validate] }
    - { title: Find a typo, in: written, edit: [labels, lables], run: [validate shop.yaml], exit: 3 }

explain:
  purpose: Looks up an error code, a key of a playbook, of infra.yaml or of config.yaml, the inputs of a kind of resource, a module that ships with `infra`, or the counterpart of a Terraform type. It works offline.
  see: "[error codes](../reference/errors.md), [actions](../reference/actions.md)"
  exits: { 0: The explanation is printed. }
  examples:
    - { title: Look up an error, run: [explain DIGEST_STALE] }
    - title: Look up a kind of resource
      text: |-
        Add `--docs` for Google's description of each field. That flag downloads the API's description, and keeps it for 30 days in `~/.cache/infra/discovery`, or below `XDG_CACHE_HOME`.
      run: [explain google.pubsub.topics]
      lines: 16
    - { title: Look up a Terraform type, run: [explain google_pubsub_topic], lines: 12 }

fmt:
  purpose: Rewrites playbooks in UTF-8, with standard indentation, quotes and order of keys. It keeps your comments, and never changes what a plan does. It only checks a JSON file.
  see: "[`infra validate`](validate.md)"
  exits: { 0: The files are formatted., 2: "With `--check`, a file would change." }
  examples:
    - { title: Format the repository, edit: &untidy ["{ name: shop }", "{name:   shop}"], run: [fmt] }
    - { title: Check the format in CI, edit: *untidy, run: [fmt --check], exit: 2 }

console:
  purpose: Prints the value of a template expression as JSON, with the variables of a playbook. It sends no request. Without an expression, it reads one from each line of stdin.
  see: "[templates](../reference/values.md)"
  exits: { 0: Every expression has a value. }
  examples:
    - { title: Print the variables, run: [console shop.yaml workload] }
    - { title: Try a filter, run: ["console shop.yaml --set release=v2 'workload.release | upper'"] }

graph:
  purpose: Draws the steps of a playbook and their dependencies, for Graphviz, Mermaid or a browser. It uses no network.
  see: "[output formats](../reference/formats.md)"
  exits: { 0: The graph is printed. }
  examples:
    - title: Draw for Graphviz
      text: |-
        An arrow from A to B means that step B waits for step A. If the arrow is dashed, B runs even if A fails. To see each step's change too, run `infra plan --format dot`.
      run: [graph shop.yaml]
    - { title: Draw for a Markdown file, run: [graph shop.yaml --format mermaid] }

schema:
  purpose: Prints a JSON Schema, either of a file that you write or of the JSON that `infra` prints. Give the first to your editor, and the second to your scripts.
  see: "[the list of schemas](../reference/command-line.md#schemas-for-scripts)"
  exits: { 0: The schema is printed. }
  examples:
    - { title: The schema of infra.yaml, run: [schema config], lines: 6 }
    - { title: The schema of a plan's JSON, run: [schema plan], lines: 6 }

completion:
  purpose: Prints a script that lets your shell complete commands, flags, steps, stacks and digests.
  see: "[setting it up](../reference/command-line.md#completion)"
  exits: { 0: The script is printed. }
  examples:
    - { title: For bash, run: [completion bash], lines: 5 }
    - { title: For fish, run: [completion fish], lines: 5 }

emulator:
  purpose: Runs the emulator of Google Cloud as a server, installs a fake `yc`, or resets the built-in emulator. To try a playbook you don't need this command; add `--emulator` to `plan` and `apply`.
  see: "[emulators](../reference/emulator.md)"
  exits: { 0: The command succeeded. }
  examples:
    - { title: Start again with an empty cloud, run: [emulator reset] }
    - { title: Install a fake yc, in: written, run: [emulator yc] }

doctor:
  purpose: Checks your set-up, from credentials and permissions to the event log and its locks. Each failed check says what to do. It changes no resource.
  see: "[troubleshooting](../guides/troubleshooting.md)"
  exits: { 0: No check failed., 4: null, 5: null, 6: null }
  examples:
    - { title: Check the set-up, run: [doctor --provider google --emulator] }
    - { title: Check after a killed apply, in: killed, run: [doctor --provider google --emulator] }

recover:
  purpose: Asks the cloud what became of the requests of an interrupted run, and records the answers. You rarely need it, because running the same apply again does that too. It deletes nothing unless you add `--rollback`.
  see: "[an interrupted apply](../guides/troubleshooting.md#an-interrupted-apply)"
  exits: { 0: No request is left unfinished., 4: null, 5: null, 6: null, 7: The outcome of a request is still unknown. }
  examples:
    - {
        title: Recover after a killed apply,
        in: killed,
        after: [recover --emulator, unlock <id> --force --emulator],
        run: [recover --emulator],
      }
    - title: Confirm that no request is unfinished
      text: |-
        With `--format json`, each request has a `verdict`: `found`, `not_found`, `unreadable` or `conflict`. A delete that succeeded has `not_found`.
      run: [recover --emulator]

unlock:
  purpose: Removes the lock that a dead run has left on a stack, as `terraform force-unlock` does. The error that names the lock has its id.
  see: "[troubleshooting](../guides/troubleshooting.md)"
  exits:
    {
      0: The lock is removed.,
      5: The run that holds the lock may still be alive.,
      6: The log could not be read or written.,
    }
  examples:
    - {
        title: A lock from another machine is refused,
        in: killed,
        after: [recover --emulator],
        run: [unlock <id> --emulator],
        exit: 5,
      }
    - title: Remove it all the same (force-unlock)
      text: First make sure that the run has ended.
      in: killed
      after: [recover --emulator]
      run: [unlock <id> --force --emulator]

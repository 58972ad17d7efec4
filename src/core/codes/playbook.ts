import { type CodeEntry, entry, note, warn } from './entry.ts';

export const PLAYBOOK = {
  YAML_INVALID: entry(
    'usage',
    'The YAML is not valid',
    'The file has a YAML syntax error, or does not consist of exactly one YAML document.',
  ),
  LOOK_ALIKE: warn(
    'A character looks like another one',
    'The text has a no-break space, an invisible character, a typographic quote or dash, or a foreign letter in a Latin word. If you mean it, write an escape in double quotes, such as "\\u00a0".',
  ),
  FOREIGN_TEMPLATE: warn(
    "A value has Terraform's interpolation",
    'The value has a dollar sign and single braces, as in Terraform. infra evaluates only `{{ }}`, and sends this text unchanged, because shell scripts write their variables that way too.',
  ),
  YAML_LIMIT: entry(
    'usage',
    'The YAML exceeds a limit',
    'The file is too large, nests too deeply, or has too many aliases or steps.',
  ),
  DUPLICATE_KEY: entry('usage', 'A key appears twice', 'A YAML map has the same key twice.'),
  UNKNOWN_KEY: entry('usage', 'The key is unknown', 'infra knows no such key at this place of the file.'),
  MISSING_KEY: entry(
    'usage',
    'A required key is missing',
    "A map in the file lacks a key that infra needs there. A write is also refused if the cloud's default is not safe, as for a firewall rule's source, a database user's password and a bucket's location.",
  ),
  INVALID_VALUE: entry(
    'usage',
    'A value is not valid',
    'The value has the wrong type or form, or is outside the allowed range.',
  ),
  UNKNOWN_ACTION: entry(
    'usage',
    'The action is unknown',
    "The step's cloud has no action of this name. See docs/reference/actions.md.",
  ),
  UNKNOWN_PROVIDER: entry('usage', 'The provider is unknown', 'infra supports the providers `google` and `yandex`.'),
  PROVIDER_NOT_IMPLEMENTED: entry(
    'usage',
    'The provider is not implemented',
    "infra reserves the provider names `aws` and `azure`, but can't manage resources in those clouds.",
  ),
  DUPLICATE_STEP: entry(
    'usage',
    'Two steps have the same address',
    'Step names must be unique, and different elements of a loop need different keys.',
  ),
  DUPLICATE_URN: entry(
    'usage',
    'Two steps manage the same resource',
    "Only one step may manage a resource. A held step does not count, nor does a grant that is the same only through another step's result.",
  ),
  UNKNOWN_STEP: entry(
    'usage',
    'A reference to an unknown step',
    '`depends_on`, `next`, `--target` or a template names a step that is not in the playbook.',
  ),
  CYCLE: entry(
    'usage',
    'The steps form a dependency cycle',
    'Some steps wait for each other, so none of them can run first.',
  ),
  TEMPLATE_INVALID: entry(
    'usage',
    'A template is not valid',
    "infra can't evaluate the expression in `{{ }}`. A template is a Jinja expression without statements (`{% %}`). See docs/reference/values.md for its filters, tests and functions.",
  ),
  TEMPLATE_UNDEFINED: entry(
    'usage',
    'A template uses something undefined',
    'The template reads a variable or an attribute that does not exist.',
  ),
  OUTPUT_NOT_PUBLISHED: entry(
    'usage',
    'A needed stack has not published an output',
    'This stack reads an output of another stack, and the event log has no value for it. That stack has been destroyed, or has not been applied since you added the output or the `needs` entry.',
  ),
  NEEDS_UNKNOWN: warn(
    'The outputs of a needed stack are unknown',
    'This stack reads outputs of another stack. That stack has not been applied yet, or `--offline` or `--untrusted` skipped the shared log. The plan leaves out any step that needs such a value up front, as in `loop` or `when`.',
  ),
  ATTRIBUTE_UNKNOWN: warn(
    'A filter reads an attribute that no item has',
    'A filter such as `selectattr` or `map` names an attribute that no item of the list has, so the name may be misspelt. `selectattr` and `rejectattr` then keep either every item or none, and `map` gives only its default.',
  ),
  FILESET_HASHED: warn(
    "A fileset's hash ignores the contents of its files",
    'A fileset is a map of paths. Its hash changes when a file is added, renamed or removed, and not when one is edited. So a name or a `revision` that is made from it misses new code.',
  ),
  NAME_DOUBLED: warn(
    'A full name stands where only its last part belongs',
    "The `name` of most Google resources is a whole path, such as `projects/acme/topics/orders`. After `topics/`, or in a registry's address, it gives an address that does not exist. The cloud often stores such a string unchecked.",
  ),
  TEMPLATE_LIMIT: entry(
    'usage',
    'A template exceeds its budget',
    'An expression is too long, takes too much work, or produces too much text. See docs/reference/limits.md.',
  ),
  TEMPLATE_DECIDES: entry(
    'usage',
    'A template decides on something known only after apply',
    "A plan must know each resource's name, but this name or identifying field uses a value that exists only after another step has been applied.",
  ),
  STATIC_REQUIRED: entry(
    'usage',
    'A value must be known before anything runs',
    "infra needs this value while it loads the playbook, so it can't come from the result of another step.",
  ),
  CONDITIONAL_ROUTE: entry(
    'usage',
    "A condition can't be evaluated",
    "infra decides which steps run before it runs any. So a condition such as `when` can't use a value from another step, or NoETL's variables `ctx` and `event`.",
  ),
  GUARD_CONTRADICTION: entry(
    'usage',
    'Guards contradict each other',
    'A guard limits where infra may act, for example to one organisation. You can set one in a step, `defaults`, infra.yaml, config.yaml or a flag. All of them apply, and two of yours name different places.',
  ),
  INPUT_CONFLICT: entry(
    'usage',
    'Two names of one input have different values',
    'The step sets one input under two names, such as `role` and `roles`.',
  ),
  PLACE_CONFLICT: entry(
    'usage',
    'A short name could mean two places',
    "The playbook gives two different projects, regions or zones for one short name, and infra does not guess. For example, a step names a network that only another project has, or a module's input `project` differs from the key that its steps inherit.",
  ),
  PLACE_UNUSED: entry(
    'usage',
    'A key of place has no effect',
    'A step has the key `project`, `region` or `zone`, but its resource is not placed by that key. So the resource would not be where the key says.',
  ),
  SECRET_MISPLACED: entry(
    'usage',
    'A secret stands where it would be shown',
    "You used a secret in a place that plans or other processes can see: a resource's name, a condition, a loop, a key outside `input`, or most Yandex inputs. A variable under `expose_env` that nothing marks as a secret is also refused in a setting such as an image, under `default` or `is defined`, and beside a secret version's payload. See docs/reference/secrets.md.",
  ),
  PAYLOAD_MISSING: entry(
    'usage',
    "A secret version's variable is missing",
    'A plan needs no variable that is only the payload of a secret version, and warns if it would add that version. An apply that lacks the variable then refuses before its first write. The digest stays valid. See docs/reference/secrets.md.',
  ),
  SECRET_USED: note('A step uses a secret', "The plan names the secret's source and its field, and never its value."),
  SECRET_IN_LOG: warn(
    'The event log has a secret in clear',
    'An earlier apply recorded the value while it was not a secret. The next apply records the resource without it, sends nothing for it, and ends this warning. A step that only reports records nothing, and keeps the warning. The old rows stay in the log.',
  ),
  VALUES_NOT_COVERED: note(
    'Environment variables count as secrets',
    'A variable under `expose_env` is a secret. The plan shows its name in place of its value, and `apply` sends the value that it has then. A variable under `public_env` is shown, and the digest covers it. See docs/reference/secrets.md.',
  ),
  SECRET_NOT_COMPARED: note(
    'A secret is not compared',
    'The event log holds no secrets. So `drift` can compare a secret only if it can get your value from the playbook or an environment variable, and if the cloud returns the live value.',
  ),
  STEP_SKIPPED: note(
    'A step is skipped',
    'infra does not run this step. Its `when` is false, or `--target` or `--exclude` leaves it out. In a playbook for the workflow tool NoETL, infra also skips a step that manages no cloud resource, or that no `next` leads to.',
  ),
  KEY_IGNORED: note(
    'A key is accepted and ignored',
    'The key has no effect. infra accepts it so that playbooks written for the workflow tool NoETL still load.',
  ),
  INPUT_UNCHECKED: warn(
    'Some input is sent unchecked',
    "Under `unchecked`, the step has a field or value that infra's tables lack. The plan can't tell whether it opens access or loses data.",
  ),
  UNCHECKED_NOT_RETURNED: warn(
    'The cloud does not return an unchecked value',
    'The apply sent a value such as `false` under `unchecked`, and the resource does not show it. Google omits some empty values, but also ignores some fields that it does not know. Later plans and `drift` name the value under "Not checked".',
  ),
  UNCHECKED_UNUSED: note(
    'An entry of unchecked is not needed',
    "infra's tables have everything that the step declares at this path, so the usual checks apply.",
  ),
  CREDENTIAL_NAME_UNUSED: note(
    'A credential name is not configured',
    '`auth` names a credential, but ~/.config/infra/config.yaml defines no credentials at all. infra ignores the name, and signs in as `auth.type` says.',
  ),
  MODULE_OVERRULED: note(
    "The caller's setting overrules a module's",
    'A module can make `dry_run`, `reconcile` and `protect` stricter than the playbook that uses it, but not looser. For example, `protect: false` inside a module has no effect unless your playbook sets `protect: false` for that module too.',
  ),
  UNUSED_KEY: warn(
    "No template reads a key of a loop's entry",
    "An element of the step's loop has a key that no template of the step reads, such as the misspelt `szie` in `{ name: web, szie: 10 }`. That key has no effect.",
  ),
  OUTPUT_SHAPE: warn(
    'An output is declared as in Terraform',
    'An output is its value alone, so `{ value: x, description: y }` gives that whole map. With `sensitive: true` or `secret: true` in that map, this is an error, because only the filter `secret` keeps a value out of the log and of JSON.',
  ),
  UNUSED_VARIABLE: warn(
    'The playbook never mentions a given key',
    'You passed a variable that no playbook of the run has or reads, so its name may be misspelt. For a `--set`, that is an error, with exit 3. For a key of a `--workload` file, it is an error only if the playbook declares its variables under `inputs`.',
  ),
  INLINE_TOKEN: warn(
    'The playbook contains a token',
    'Everybody who can read the playbook can use the token in its `auth`.',
  ),
  ID_AS_LINK: warn(
    'An id stands where a link is wanted',
    "This field needs a resource's path, and you gave its `id`. In Terraform `id` is the path, but in Google's API it is a number, or `PROJECT:DATASET`.",
  ),
  FORMAT_WARNING: warn(
    'Google would refuse this value',
    'The value does not have the form that Google requires. This is only a warning because the step is a dry run, or has its own `endpoint`.',
  ),
} as const satisfies Record<string, CodeEntry>;

// What `explain` says of a kind beside its inputs, also under the name of a Terraform type.

export const DEFAULT_GROUP =
  "A plain step makes a further group, and the network's default group keeps its rules. To manage that one, apply the network first. Then give the step the network's default_security_group_id as its resource_id. Write the id itself: resource_id takes no result of a step. Yandex Cloud lists the group as default-sg-<network id>.";

const LOG_OPTIONS =
  "`log_options` replaces the whole live setting. Without `log_options`, logs go to the folder's default log group. Send logs elsewhere before you delete their group.";

export const NOTES: Readonly<Record<string, readonly string[]>> = {
  'yandex.certificatemanager.certificate': [
    'To add a domain, give the step another `name` and `logical_id`. A gateway keeps the old certificate until the new one is issued. The swap then detaches each domain for a moment.',
  ],
  'yandex.compute.instance': ['`os_login` needs an organisation and an image that support OS Login.'],
  'yandex.dns.record_set': ['Write the full domain name in `name`. Write TXT values without quotes.'],
  'yandex.kubernetes.node_group': [
    'An edit of `node_taints` needs a yc that has the flag --node-taints. The plan does not check that yours has it.',
  ],
  'yandex.loadbalancer.target_group': ['Give each machine in the group a static `ipv4_address`.'],
  'yandex.lockbox.version': [
    "`entries` writes several entries into one version. Other steps can't read the values of those entries. A new `revision` generates all of them anew.",
  ],
  'yandex.logging.group': ["A step with `name: default` takes over the folder's default log group."],
  'yandex.serverless.api_gateway': [LOG_OPTIONS],
  'yandex.serverless.container': [
    LOG_OPTIONS,
    'To let the container pull its image, grant its service account cloud-registry.artifacts.puller. Yandex does not say how long the role container-registry.images.puller keeps working in a migrated registry.',
  ],
  'yandex.serverless.function': [LOG_OPTIONS],
  'yandex.vpc.security_group': [DEFAULT_GROUP],
};

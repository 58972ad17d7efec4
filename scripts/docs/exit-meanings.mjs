/** By the keys of EXIT, for a page that is one folder below docs/. */
export const EXIT_MEANINGS = {
  done: 'The command succeeded. A plan also exits 0 if it has changes or blocked steps.',
  bug: 'A [bug](../guides/troubleshooting.md) in `infra`.',
  pending: 'Something is left to do. For example, `apply` held a delete back, or `drift` found a change.',
  usage: 'The command line, playbook or configuration is not valid.',
  auth: 'A credential is missing or was refused, or a permission is missing.',
  refused: '`infra` refused to go on, for example because of a stale digest, a guard, a lock or a blocked step.',
  provider: 'A request to the cloud failed, or the event log could not be read or written.',
  uncertain: 'The apply is partly done, or the outcome of a request is not known. The report says how to go on.',
  declined: 'You did not answer `yes` when `infra` asked whether to go on.',
  sigint: 'Interrupted by SIGINT.',
  sigterm: 'Interrupted by SIGTERM or SIGHUP.',
};

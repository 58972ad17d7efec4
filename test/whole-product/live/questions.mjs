// The questions that no emulator can answer. Each gets "yes", "no" or "not reached" in the report.

export const OF_YANDEX = {
  image: 'Does a container take its image from a new Cloud Registry?',
  address: 'Can a stopped machine gain and lose a public address?',
  'default group': "Does a new network's default security group admit everybody?",
  'public list': 'Does bucket update --public-list keep public read?',
  'empty description': 'Does update --description "" remove a description?',
  'empty grants': 'Does user update --grants "" revoke the roles of a PostgreSQL user?',
  'empty account': 'Does instance update --service-account-id "" take the account off a machine?',
};

export const OF_GOOGLE = {
  createTime: 'Has a secret version the same createTime in the responses of addVersion and of list?',
  password: 'Does Cloud SQL accept a password for the built-in user postgres?',
  group: 'Does Google create a managed instance group without targetSize?',
  refill: 'Does Compute fill in a default again after a patch with null?',
  list: 'Does Cloud SQL clear a list after a patch with null?',
  stars: 'Does Monitoring keep a masked header if an update sends its stars back?',
};

export const yes = (detail = null) => ({ answer: 'yes', detail });
export const no = (detail) => ({ answer: 'no', detail });
/** Also for a failure that says nothing about the question, such as a quota or a timeout. */
export const notReached = (detail) => ({ answer: 'not reached', detail });

/** `verdicts` has the questions that were asked, by the name of their stage. `stages` are those that have run. */
export function answered(questions, verdicts, stages, planned) {
  const whyNot = (name) => {
    if (!planned.includes(name)) return 'it needs --long';
    return stages.some(({ stage }) => stage === name) ? `the stage "${name}" failed` : 'the run ended earlier';
  };
  return Object.entries(questions).map(([name, question]) => ({
    question,
    ...(verdicts[name] ?? notReached(whyNot(name))),
  }));
}

import { posix } from 'node:path';
import { type CloudName, VOCABULARIES } from '../../../core/cloud-names.ts';
import { advice, finished } from '../../../core/command-hints.ts';
import { failure } from '../../../core/diagnostics.ts';
import { FLAGS, type Flags, flagWords } from '../../../library/flags.ts';
import { pipelineParts } from '../../../library/wiring/catalogues.ts';

export interface Question {
  /** Answers go into YAML, shell lines and IAM conditions, so no pattern admits a quote, a space or `$`. */
  readonly pattern: RegExp;
  readonly expected: string;
  readonly fallback: string;
  /** Only a flag can answer a question without a prompt. */
  readonly prompt?: string;
  /** The prompt once a pipeline is chosen, if that changes the answer's meaning. */
  readonly pipelinePrompt?: string;
  /** Set if the fallback works on the emulator only: the words for the value to put in its place. */
  readonly standsFor?: string;
  readonly needsPipeline?: true;
  /** Set if only one cloud has the question. */
  readonly cloud?: CloudName;
}

/** By the flag that answers it, in the order of asking. */
const QUESTIONS = {
  ci: {
    prompt: 'Pipeline (github, gitlab or none)',
    pattern: /^(github|gitlab|none)$/,
    expected: 'github, gitlab or none',
    fallback: 'none',
  },
  project: {
    prompt: 'Google Cloud project id',
    pipelinePrompt: 'Id of a separate Google Cloud project for the pipeline',
    pattern: /^[a-z][a-z0-9-]{4,28}[a-z0-9]$/,
    expected: 'a project id of 6 to 30 lower-case letters, digits and hyphens',
    fallback: 'your-project-id',
    standsFor: "your project's id",
    cloud: 'google',
  },
  folderId: {
    prompt: 'Yandex Cloud folder id',
    pipelinePrompt: 'Id of a separate Yandex Cloud folder for the pipeline',
    pattern: /^[a-z][a-z0-9]{19}$/,
    expected: "a folder's id of 20 lower-case letters and digits",
    fallback: 'b1gyourfolderid00000',
    standsFor: "your folder's id",
    cloud: 'yandex',
  },
  stack: {
    prompt: 'Stack beside dev',
    pattern: /^\w[\w.-]{0,62}$/,
    expected: 'a name of letters, digits, dots and hyphens',
    fallback: 'prod',
  },
  repositoryId: {
    prompt: "The repository's numeric id",
    pattern: /^\d{1,18}$/,
    expected: 'a number: see `gh api repos/OWNER/NAME --jq .id`, or "Project ID" in GitLab\'s settings',
    // As long as a real id, so that the accounts' names still fit after a search and replace.
    fallback: '0000000000',
    standsFor: "your repository's numeric id",
    needsPipeline: true,
  },
  subject: {
    prompt: "The start of its tokens' subject (repo:OWNER@ID/NAME@ID)",
    pattern: /^repo:([\w-]+@\d+\/[\w.-]+@\d+|[\w-]+\/[\w.-]+)$/,
    expected:
      'repo:OWNER@OWNER_ID/NAME@ID or repo:OWNER/NAME: see `gh api repos/OWNER/NAME/actions/oidc/customization/sub --jq .sub_claim_prefix`',
    // A subject starts with the name of a claim, so no repository can have this one.
    fallback: 'your-subject-prefix',
    standsFor: "the start of your tokens' subject, such as repo:acme@123/shop@456,",
    needsPipeline: true,
    cloud: 'yandex',
  },
  parent: {
    prompt: 'Organisation or folder, if infra is to create the project',
    pattern: /^((organizations|folders)\/\d{1,25})?$/,
    expected: 'organizations/<number> or folders/<number>',
    fallback: '',
    cloud: 'google',
  },
  billingAccount: {
    prompt: 'Billing account, if the project has none yet',
    pattern: /^([0-9A-F]{6}(-[0-9A-F]{6}){2})?$/,
    expected: 'an id such as 0A1B2C-3D4E5F-6A7B8C',
    fallback: '',
    cloud: 'google',
  },
  location: {
    prompt: "Location of the log's bucket",
    pattern: /^[a-z][a-z0-9-]{1,40}$/i,
    expected: 'a location such as EU or us-central1',
    fallback: 'US',
    needsPipeline: true,
    cloud: 'google',
  },
  branch: {
    prompt: 'Branch to apply from',
    pattern: /^\w[\w./-]{0,99}$/,
    expected: 'a name of letters, digits, dots, slashes and hyphens',
    fallback: 'main',
    needsPipeline: true,
  },
  source: {
    // npm would look a bare name up in a registry, where anybody could publish it.
    pattern: /^(\.\/|https:\/\/[\w.-]+(:\d+)?\/)[\w./@%+~-]+\.(tgz|tar\.gz)$/,
    expected: 'a tarball, as ./path/infra.tgz or https://host/path/infra.tgz',
    fallback: './vendor/infra.tgz',
    needsPipeline: true,
  },
  issuer: {
    pattern: /^(https:\/\/[\w.-]+(:\d+)?[\w./-]*)?$/,
    expected: 'an https:// URL',
    fallback: '',
    needsPipeline: true,
  },
} as const satisfies Record<string, Question>;

type Key = keyof typeof QUESTIONS;
export const ANSWER_KEYS = Object.keys(QUESTIONS) as Key[];
export type Answers = Readonly<Record<Key, string>>;

/** The questions that a cloud puts in another way. */
const OWN_QUESTIONS: Readonly<Record<CloudName, Partial<Record<Key, Question>>>> = {
  google: {},
  yandex: {
    // The stack's name is a label, and part of the example's names.
    stack: {
      ...QUESTIONS.stack,
      pattern: /^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$/,
      expected: 'a name of up to 40 lower-case letters, digits and hyphens',
    },
    ci: {
      ...QUESTIONS.ci,
      prompt: 'Pipeline (github or none)',
      pattern: /^(github|none)$/,
      expected: 'github or none',
    },
  },
};

function questionsFor(cloud: CloudName): readonly [Key, Question][] {
  return Object.entries({ ...QUESTIONS, ...OWN_QUESTIONS[cloud] }) as [Key, Question][];
}

const SEE_HELP = advice`see ${finished('infra init --help')}`;

/** A made-up value. Replacing its text in the files is all that the real cloud needs. */
export interface Placeholder {
  readonly flag: string;
  readonly text: string;
  readonly standsFor: string;
}

interface Collected {
  readonly answers: Answers;
  readonly placeholders: readonly Placeholder[];
}

/** Gives an answer that fits the pattern, or an empty one for the fallback. Null if the person gave up. */
export type Ask = (question: Question) => Promise<string | null>;

/** Takes each answer from its flag, else from `ask`, else its fallback. Null if the person gave up. */
export async function collectAnswers(flags: Flags, cloud: CloudName, ask: Ask): Promise<Collected | null> {
  const questions = questionsFor(cloud);
  for (const [key, question] of questions) checkFlag(flags, key, question, cloud);
  const answers: Partial<Record<Key, string>> = {};
  const placeholders: Placeholder[] = [];
  for (const [key, question] of questions) {
    const lacksPipeline = question.needsPipeline && answers.ci === 'none';
    const isIdle = (question.cloud ?? cloud) !== cloud || lacksPipeline;
    if (lacksPipeline && flags[key] !== null)
      throw failure('USAGE', `${flagOf(key)} is for a pipeline.`, addPipelineHint(cloud));
    const prompt = answers.ci === 'none' ? undefined : question.pipelinePrompt;
    const answer = flags[key] ?? (isIdle ? '' : await ask({ ...question, ...(prompt && { prompt }) }));
    if (answer === null) return null;
    const { fallback, standsFor } = question;
    if (answer === '' && standsFor !== undefined && !isIdle)
      placeholders.push({ flag: flagOf(key), text: fallback, standsFor });
    answers[key] = answer || fallback;
  }
  return { answers: answers as Answers, placeholders };
}

export function addPipelineHint(cloud: CloudName): string {
  return pipelineParts(cloud).pipelineJobs.refusals.gitlab ? 'add --ci github' : 'add --ci github or --ci gitlab';
}

function checkFlag(flags: Flags, key: Key, question: Question, cloud: CloudName): void {
  const given = flags[key];
  if (given === null) return;
  const only = question.cloud ?? cloud;
  if (only !== cloud && given !== question.fallback) {
    const detail = `${flagOf(key)} is for ${VOCABULARIES[only].title}, and this playbook is for ${VOCABULARIES[cloud].title}.`;
    throw failure('USAGE', detail, `leave it out, or give --provider ${only}`);
  }
  if (!question.pattern.test(given))
    throw failure('USAGE', `${flagWords(flags, key).join(' ')}: expected ${question.expected}.`, SEE_HELP);
}

/** The values that the person gave, each with its flag. infra.yaml may answer for the stack, so only its flag counts. */
export function givenAnswers(flags: Flags, answers: Answers): readonly Pick<Placeholder, 'flag' | 'text'>[] {
  const isGiven = (key: Key) => flags[key] !== null || (key !== 'stack' && answers[key] !== QUESTIONS[key].fallback);
  return ANSWER_KEYS.filter((key) => key !== 'ci' && isGiven(key)).map((key) => ({
    flag: flagOf(key),
    text: answers[key],
  }));
}

export function answerWarnings({ subject }: Answers): readonly string[] {
  if (subject === QUESTIONS.subject.fallback || subject.includes('@')) return [];
  return [
    `The subject ${subject} has no ids. If the repository or its owner is renamed or deleted, whoever takes the name can sign in. Opt in to GitHub's immutable subjects, and write repo:OWNER@OWNER_ID/NAME@ID in the bootstrap.`,
  ];
}

/** The place in the repository for the program's tarball. Null if the jobs get it from elsewhere. */
export function vendoredPath({ ci, source }: Answers): string | null {
  const isInside = source.startsWith('./') && !source.split('/').includes('..');
  return ci !== 'none' && isInside ? posix.normalize(source) : null;
}

function flagOf(key: Key): string {
  return FLAGS[key].syntax.replace(/ .*/, '');
}

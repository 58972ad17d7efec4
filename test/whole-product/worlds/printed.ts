import { type Command, diagnosticsOf } from './terminal.ts';

const ARGUMENT =
  /--[\w-]+|'[^']*'|[\w.-]*[/:.][^\s,;)`]+|(?:base|app|ground|shop|blue|green|nobody)(?:[,_-]?\w)*|<[\w ]+>/;
/** `forget` is missing, since it would leave the old resource in the cloud. */
const COMMAND = new RegExp(`\\binfra ((?:plan|apply|destroy|orphans|recover)\\b(?: (?:${ARGUMENT.source}))*)`, 'g');

/** All hints in the JSON of a command, and of the plan that it confirmed. */
export function hintsOf({ document, shown }: Command): string[] {
  return [...new Set(hintsIn([document, shown?.document]))];
}

function hintsIn(json: unknown): string[] {
  if (typeof json !== 'object' || json === null) return [];
  return Object.entries(json).flatMap(([key, value]) =>
    key === 'hint' && typeof value === 'string' ? [value] : hintsIn(value),
  );
}

/** The commands in those hints. A verb without any argument is only a word of the sentence. */
export function printedCommands(command: Command): string[][] {
  const lines = hintsOf(command).flatMap((hint) => [...hint.matchAll(COMMAND)].map(([, line = '']) => line));
  return [...new Set(lines.map((line) => line.replace(/[.:]$/, '')))]
    .map((line) => (line.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", '')))
    .filter((words) => words.length > 1 && !words.some((word) => word.startsWith('<')));
}

export function reasonOf(command: Command): string {
  const all = diagnosticsOf(command);
  const first = all.find(({ severity }) => severity === 'error');
  const held = (command.shown ?? command).document.steps?.find((step) => step.held)?.held;
  return [`exit ${command.exitCode}`, first ? `${first.code}: ${first.detail}` : held].filter(Boolean).join(', ');
}

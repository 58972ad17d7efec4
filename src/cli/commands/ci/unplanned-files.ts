// A plan's comment names the files of its pull request that no job plans. They change neither the check nor the digest.
import { diagnosticsOf } from '../../../core/diagnostics.ts';
import { unplannedFiles } from '../../../library/workspace/unplanned-files.ts';
import { code } from '../../../views/markdown/escape.ts';
import { escapeText } from '../../../views/text.ts';
import { USUAL_BOOTSTRAP, writtenBootstrap } from '../init/bootstrap-name.ts';
import type { Job } from './job-flags.ts';

const MOST_NAMED = 10;

/** Paragraphs for the comment. The job's log gets them too. */
export async function unplannedNotices({ host, command, runner }: Job): Promise<readonly string[]> {
  const { flags, operands } = command;
  const bootstrap = (await writtenBootstrap(host.cwd)) ?? USUAL_BOOTSTRAP;
  // The plan itself reports a wrong infra.yaml.
  const found = await unplannedFiles({ host, flags, operands, bootstrap }).catch(diagnosticsOf);
  if (!('unlisted' in found)) return [];
  const { ofBootstrap, unlisted } = found;
  const paragraphs = (quote: (text: string) => string, bold: string) => {
    const notices: string[] = [];
    if (ofBootstrap.length > 0)
      notices.push(
        `${bold}This change edits ${ofBootstrap.map(quote).join(' and ')}, which no job plans or applies.${bold} Review that edit of the pipeline's own access. An administrator must apply it: ${quote(`infra apply ${bootstrap}.yaml`)}`,
      );
    if (unlisted.length > 0) {
      const more = unlisted.length > MOST_NAMED ? ` and ${unlisted.length - MOST_NAMED} more` : '';
      const [noun, it] = unlisted.length === 1 ? ['playbook', 'it'] : ['playbooks', 'them'];
      notices.push(
        `${bold}No stack lists the new ${noun} ${unlisted.slice(0, MOST_NAMED).map(quote).join(', ')}${more}, so no job plans or applies ${it}.${bold} Add ${it} to a stack's ${quote('playbooks')} in infra.yaml.`,
      );
    }
    return notices;
  };
  for (const line of paragraphs(escapeText, '')) runner.say(line);
  return paragraphs(code, '**');
}

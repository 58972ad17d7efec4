import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

export const PAGE = readFileSync(new URL('../../../docs/by-example.md', import.meta.url), 'utf8');
/** The page's playbooks, by the names in their first lines. */
export const FILES = new Map(
  [...PAGE.matchAll(/^```yaml\n# (\S+)\n(.*?)^```/gms)].map(([, name = '', text = '']) => [name, text]),
);
/** The rows of the page's table, as steps. */
export const ROWS = [...PAGE.matchAll(/^\| `(\w+)` \| `(\S+)` \| `(.*)` \|$/gm)].map(([, step = '', kind, input]) => ({
  step,
  action: `${kind}.ensure`,
  input: parse(`{ ${input} }`),
}));
/** The files that the page leaves to its reader. */
export const OWN_FILES = {
  'report.js': 'exports.handler = () => {};',
  'deploy.pub': 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4 deploy@laptop\n',
};

import { askGit } from '../../eventlog/file/infra-folder.ts';

/** Whether the repository has neither a local nor a remote branch of this name. False where git can't tell. */
export async function lacksBranch(cwd: string, branch: string): Promise<boolean> {
  const git = (...args: string[]) => askGit(cwd, args).catch(() => '');
  // Before the first commit, only HEAD names the branch.
  const refs =
    (await git('symbolic-ref', 'HEAD')) +
    (await git('for-each-ref', '--format=%(refname)', 'refs/heads', 'refs/remotes'));
  return refs !== '' && !refs.split('\n').some((ref) => ref.replace(/^refs\/(heads|remotes\/[^/]+)\//, '') === branch);
}

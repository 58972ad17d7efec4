// Commands and flags stand in the script, so they complete at once. For values it runs `infra completion SHELL --
// WORDS`.

interface Word {
  readonly name: string;
  readonly help: string;
}

export interface VerbWords extends Word {
  readonly flags: readonly Word[];
}

const ROOT_FLAGS = '--help --version';

/** All three shells read this form. */
const quote = (text: string) => `'${text.replaceAll("'", `'"'"'`)}'`;
const namesOf = (words: readonly Word[]) => words.map(({ name }) => name).join(' ');

function bash(verbs: readonly VerbWords[]): string {
  const cases = verbs.map(({ name, flags }) => `      ${name}) known='${namesOf(flags)}' ;;`);
  return `# infra's completion for bash: source <(infra completion bash)
_infra() {
  local current=\${COMP_WORDS[COMP_CWORD]} known value
  COMPREPLY=()
  if [[ $COMP_CWORD == 1 || \${COMP_WORDS[1]} == help ]]; then
    known='${namesOf(verbs)}'
    [[ $current == -* ]] && known='${ROOT_FLAGS}'
  elif [[ $current == -* && $current != *=* ]]; then
    case \${COMP_WORDS[1]} in
${cases.join('\n')}
    esac
  else
    # Values come from files, so they never pass through compgen, which would expand them.
    while IFS= read -r value; do
      [[ $current == [\\"\\']* ]] || printf -v value %q "$value"
      COMPREPLY+=("$value")
    done < <("\${COMP_WORDS[0]}" completion bash -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
    [[ \${COMPREPLY[0]-} == *. ]] && compopt -o nospace 2>/dev/null
    return 0
  fi
  COMPREPLY=($(compgen -W "\${known-}" -- "$current"))
  return 0
}
complete -o default -F _infra infra
`;
}

function zsh(verbs: readonly VerbWords[]): string {
  const described = (words: readonly Word[]) => words.map(({ name, help }) => quote(`${name}:${help}`)).join(' ');
  const cases = verbs.map(({ name, flags }) => `      ${name}) known=(${described(flags)}) ;;`);
  return `#compdef infra
# infra's completion for zsh, after compinit: source <(infra completion zsh)
_infra() {
  local -a known
  if [[ $CURRENT == 2 && $PREFIX == -* ]]; then
    compadd -- ${ROOT_FLAGS}
  elif [[ $CURRENT == 2 || $words[2] == help ]]; then
    known=(${described(verbs)})
    _describe command known
  elif [[ $PREFIX == -* && $PREFIX != *=* ]]; then
    case $words[2] in
${cases.join('\n')}
    esac
    _describe flag known
  else
    known=(\${(f)"$($words[1] completion zsh -- "\${(@)words[2,CURRENT]}" 2>/dev/null)"})
    if (( $#known )); then
      compadd -S '' -- \${(M)known:#*.}
      compadd -- \${known:#*.}
      return 0
    fi
    compset -P '--*='
    _files
  fi
}
if [[ $funcstack[1] == _infra ]]; then _infra "$@"; else compdef _infra infra; fi
`;
}

function fish(verbs: readonly VerbWords[]): string {
  const lines = verbs.flatMap((verb) => [
    `complete -c infra -n __fish_use_subcommand -f -a ${verb.name} -d ${quote(verb.help)}`,
    ...verb.flags.map(
      ({ name, help }) => `complete -c infra -n '__infra_verb ${verb.name}' -l ${name.slice(2)} -d ${quote(help)}`,
    ),
  ]);
  return `# infra's completion for fish: infra completion fish | source
function __infra_verb
  set -l words (commandline -opc)
  test "$words[2]" = $argv[1]
end
function __infra_has_values
  set -l words (commandline -opc)
  set -l current (commandline -ct)
  set -q words[2]; or return 1
  string match -qr -- '^-[^=]*$' "$current"; and return 1
  set -g __infra_values ($words[1] completion fish -- $words[2..-1] "$current" 2>/dev/null)
  set -q __infra_values[1]
end
complete -c infra -e
complete -c infra -n __infra_has_values -f -a '$__infra_values'
complete -c infra -n __fish_use_subcommand -l help -l version
${lines.join('\n')}
`;
}

export const SCRIPTS = new Map(Object.entries({ bash, zsh, fish }));

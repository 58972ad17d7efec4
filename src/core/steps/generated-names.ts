// The name that `init` gives a playbook. A run prunes what the log has under its playbook's name, so two repositories on
// one log must never get the same.

export function generatedName(uuid: string): string {
  return `main-${uuid.slice(0, 6)}`;
}

export function isGeneratedName(name: string | null): boolean {
  return /^main-[0-9a-f]{6}$/.test(name ?? '');
}

export const flags = (...names: string[]) => ({
  settings: { tier: 'db-custom-1-3840', databaseFlags: names.map((name) => ({ name, value: 'on' })) },
});
export const SERVER = { databaseVersion: 'POSTGRES_15', ...flags() };

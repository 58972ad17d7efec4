import type { Json, JsonObject } from '../../../json.ts';
import { valueAt, withValue } from '../fields.ts';
import { about, type Habits, type Host, type StoreRequest, stored, withNumber } from '../request.ts';
import { updateSettings } from '../resources.ts';

const SECRETS = [
  'accessSettings.oauthSettings.clientSecret',
  'accessSettings.workforceIdentitySettings.oauth2.clientSecret',
];

/** Any name has settings. They bear its name, with the project's number, and never return their secrets. */
function iapSettings(request: StoreRequest): Json {
  const name = withNumber(request.world, request.name);
  const habits: Habits = {
    wrapper: 'iapSettings',
    rewrites: (settings) =>
      SECRETS.filter((path) => valueAt(settings, path) !== undefined).reduce<JsonObject>(
        (kept, path) => withValue(kept, path, undefined),
        { ...settings, name },
      ),
  };
  const own = about(request, `${request.name}/iapSettings`, habits);
  return request.method === 'GET' ? (stored(own) ?? { name }) : updateSettings(own);
}

export const IAP: Host = {
  methods: { iapSettings },
  collections: { brands: { names: 'number' }, destGroups: { items: 'tunnelDestGroups' } },
};

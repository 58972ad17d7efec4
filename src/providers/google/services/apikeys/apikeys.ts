import { matchesPattern } from '../../../../core/text/pattern.ts';
import { selectsNoMore } from '../../../kit/access-narrowing.ts';
import { allowsOnly } from '../../../kit/access-widening.ts';
import { refine } from '../../generic/model/kind-rules.ts';

export const refinement = refine('apikeys.keys', {
  shortForm: { location: 'global' },
  import: { locations: ['global'] },
  dangers: {
    'restrictions.apiTargets': allowsOnly(selectsNoMore),
    'restrictions.serverKeyRestrictions.allowedIps': allowsOnly(selectsNoMore),
    'restrictions.browserKeyRestrictions.allowedReferrers': allowsOnly((known, site) =>
      matchesPattern(String(known), String(site)),
    ),
    'restrictions.androidKeyRestrictions.allowedApplications': allowsOnly(),
    'restrictions.iosKeyRestrictions.allowedBundleIds': allowsOnly(),
  },
});

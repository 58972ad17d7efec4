import { lastId } from '../../../../core/text/last-part.ts';
import { textAt } from '../../../../core/values/value.ts';
import type { AuditNames } from '../../definition/audit-names.ts';
import { mapAnswer } from '../../read-kit/cached-reads.ts';
import { listConnections, PRIVATE_ACCESS, TYPE, URN } from './private-connection.ts';

const { api } = PRIVATE_ACCESS;

// The inventory names a connection after its network alone, whichever service it is to.
export const auditNames: AuditNames = {
  nameOfAsset: ({ name }) => (/\/networks\/[^/]+$/.test(name) ? `${name}/connections/${api}` : name),
  readAsset: async (asset, reads) => {
    const network = asset.name.replace(/\/connections\/[^/]+$/, '');
    const usual = await listConnections(network, api, reads);
    const listed = usual.kind === 'ok' && usual.value.length === 0 ? await listConnections(network, '-', reads) : usual;
    return mapAnswer(listed, (connections) =>
      connections.map((connection) => {
        const service = lastId(textAt(connection, 'service')) || api;
        const name = `${network}/connections/${service}`;
        const input = { network, service, reservedPeeringRanges: connection['reservedPeeringRanges'] ?? [] };
        return { urn: URN + name, name, kind: TYPE, input };
      }),
    );
  },
};

// The table of references is complete for the kinds that are known in depth, also after a refresh of the API tables.
import { expect, it } from 'vitest';
import { ACTIONS, GENERIC_KINDS } from '../../../../src/providers/google/actions.ts';
import { explain } from '../../../../src/providers/google/describe/explain.ts';
import { Field } from '../../../../src/providers/google/generic/model/field.ts';
import { referenceAt } from '../../../../src/providers/google/generic/model/references.ts';
import { RuleBook } from '../../../../src/providers/google/generic/model/rule-book.ts';

const KINDS = explain('google').facts['known_in_depth'] ?? [];

const NOUNS = `accessLevel account attachment backup binding bucket ca channel cluster collection connection connector
  dataset disk encryptionKey function gateway group healthCheck image instance internalRange kmsKey map mesh network
  policies policy pool provider repository router routine rule secret service snapshot subnet table template topic tunnel`;
/** A name that ends in a sort of resource, or in a word for a link. */
const LIKE_A_REFERENCE = new RegExp(
  `(?:(?:${NOUNS.split(/\s+/).join('|')})(?:Name|Id|Email|Version)?|Ur[il])s?(?:\\.\\*)?$`,
  'i',
);

/** The fields that only sound like references, by the reason. Each pattern is tried on `<kind> <path>`. */
const NO_REFERENCES: Readonly<Record<string, RegExp>> = {
  'its own name, or its parent':
    /Reference\.\w+Id$| (?:cluster|account|instance)Id$|sqladmin.*\binstance$|storage\.buckets .*\bbucket$/,
  'a name for something that it makes':
    /(?:baseInstance|\.disk|\.subnetwork)Name$|serviceDirectoryRegistrations|workloadPool$/,
  'a part of itself': /bgpPeers\.\w+Policies$|javascriptUdf|grpc\.service$|grpcServiceName$/,
  'set by Google':
    /orchestrationInfo| status\.(?:address\.)?url$| (?:endpointUris|connectionName|replicaNames)$|metadata\.clusterName$/,
  'an API': /servicePerimeters .*[sS]ervice(?:s|Name)?$|eventTrigger\.service$|budgetFilter\.services$| \w+ingService$/,
  'a keyword or a version':
    /specialGroup$|(?:image|initialCluster)Version$|ubeletConfig\.|(?:Pull|Message)Policy$|targetRuleIds$/,
  'a range of addresses': /[iI]pSubnetworks$/,
  'a secret value': /(?:oauth2Client|shared)Secret$/,
  'a web address':
    /(?:customRepository|httpTarget|httpEndpoint)\.uri$|(?:git|relative|discovery|issuer)Uri$|(?:Upload|Output)Url$|(?:links|sourceRepository)\.url$/,
  'something that a deploy makes':
    /^google\.run\..*[iI]mage(?:Repository)?(?:Uri)?$|appEngine(?:Routing)?\.|gke\.service$/,
  'outside Google Cloud':
    /\b(?:aws|awsMsk|azureEventHubs|confluentCloud)\.(?!gcp)|PrometheusQueryLanguage|securityGroup$/,
  'a folder, an organisation or a billing account, which Google never calls missing': /attachmentId$|subaccounts$/,
  'an id whose project is another field, or a policy that no step can make':
    /nodeImageConfig\.image$|binaryAuthorization(?:\.p|P)olicy$/,
};

function textFields(field: Field, outerTypes: readonly string[] = []): Field[] {
  const inner = field.innermost;
  if (inner.type === 'text' || inner.type === 'any') return [inner];
  if (outerTypes.includes(inner.typeName)) return [];
  return inner.writableKeys.flatMap((key) => textFields(inner.at(key), [...outerTypes, inner.typeName]));
}

it('each field that is named like a reference has a row, or a reason why it is none', () => {
  const withoutRow = KINDS.filter(
    (kind) => ![...ACTIONS.keys()].some((action) => action.replace(/\.\w+$/, '') === kind),
  ).flatMap((kind) => {
    const collections = GENERIC_KINDS.byAction(`${kind}.ensure`)?.api.collections() ?? [];
    return collections
      .flatMap((collection) => textFields(Field.of(collection)))
      .filter(({ path, rules }) => LIKE_A_REFERENCE.test(path) && !referenceAt(rules.references, path))
      .map(({ path }) => `${kind} ${path}`);
  });
  const reasons = Object.values(NO_REFERENCES);
  expect([...new Set(withoutRow)].filter((field) => !reasons.some((reason) => reason.test(field)))).toEqual([]);
  expect(reasons.filter((reason) => !withoutRow.some((field) => reason.test(field)))).toEqual([]);
});

it("a kind's rows are made once, when they are first read", () => {
  let made = 0;
  const rows = () => {
    made += 1;
    return {};
  };
  const rules = new RuleBook([], [], [], { byKind: { used: rows, other: rows }, byFieldName: [] }).ofKind('used');
  expect(made).toBe(0);
  expect(rules.references).toBe(rules.references);
  expect(made).toBe(1);
});

it("explain links each kind to Google's reference, and marks the references of a hand-written one", () => {
  expect(KINDS.filter((kind) => explain(kind).facts['reference']?.length === 0)).toEqual([]);
  const { facts, fields } = explain('google.iam.bindings');
  expect(facts['reference']).toEqual(['https://cloud.google.com/iam/docs/reference/rest/v1/Policy']);
  expect(fields.find(({ name }) => name === 'member')?.traits).toContain('may refer to serviceAccounts');
});

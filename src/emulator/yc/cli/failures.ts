/** The server refuses, with a code of gRPC as Go prints it. */
export class RpcFailure extends Error {
  constructor(code: string, description: string, context = '') {
    super(`${context}rpc error: code = ${code} desc = ${description}`);
  }
}

/** The login fails before any request is sent. */
export class LoginFailure extends RpcFailure {}

/** The flag parser refuses; nothing has been sent. */
export class FlagFailure extends Error {}

/** `yc` itself refuses valid flags. It has sent no change. */
export class ClientFailure extends Error {}

/** `yc` can't resolve a name. */
export class LookupFailure extends ClientFailure {}

/** Printed without a prefix, as an unknown command is. */
export class PlainFailure extends Error {}

/** The fake itself can't do this. Exit code 70 tells it from a failure of the real `yc`. */
export class FakeFailure extends Error {}

export const denied = () => new RpcFailure('PermissionDenied', 'Permission denied');
export const exhausted = (message: string) => new RpcFailure('ResourceExhausted', message);
export const notFound = (message: string) => new RpcFailure('NotFound', message);
export const invalid = (message: string) => new RpcFailure('InvalidArgument', message);
export const precondition = (message: string) => new RpcFailure('FailedPrecondition', message);

/** The API's response to a malformed field; its real wording is not known. */
export const invalidField = (field: string, message: string) =>
  invalid(`Request validation error: ${field}: ${message}`);

const noToken = (reason: string) => new LoginFailure('Unauthenticated', `iam token create failed: ${reason}`);
const OAUTH_END =
  "rpc error: code = InvalidArgument desc = OAuth token for user 'aje00000000000000001', issued after '2026-06-01', is not supported for IAM token exchange";

/** Failures of the real `yc` that a fault can ask for by name. */
export const RECORDED = {
  address_in_use: () => precondition('Address in use'),
  deadline: () => new RpcFailure('DeadlineExceeded', 'context deadline exceeded'),
  missing_rule_port: () => new ClientFailure('for rule spec port or [from/to]-port fields is required'),
  oauth_end_of_life: () => noToken(OAUTH_END),
  permission_denied: denied,
  quota: () => exhausted('Quota limit vpc.networks.count exceeded'),
  throttled: () => exhausted('Request rate limit exceeded'),
  token_invalid: () => new RpcFailure('Unauthenticated', 'The token is invalid'),
  unauthenticated: () => noToken('OAuth token is invalid or expired'),
  unavailable: () =>
    new RpcFailure('Unavailable', 'connection error: desc = "transport: Error while dialing: connection refused"'),
  unknown_error: () => new PlainFailure('Unknown error'),
};

import type { FastifyInstance, FastifyRequest } from 'fastify';
import { accountRoutes, publicRoutes, type ResponseOf } from '#api';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import { newId } from '../secrets.ts';
import { isFromHttpsProxy, isFromOwnComputer } from './connection.ts';
import type { ServerAddresses } from './server-addresses.ts';

const SIGN_IN_PATHS: readonly string[] = [publicRoutes.signIn.path, accountRoutes.changePassword.path];

/**
 * Accepts an instructor's password only where it has not crossed the network in plain text, unless the operator has
 * allowed that. Call it before the routes that take a password are added.
 */
export function addSignInPolicy(
  app: FastifyInstance,
  addresses: ServerAddresses,
  allowHttpSignIn: boolean,
): void {
  const allowsHttp = (request: FastifyRequest) => allowHttpSignIn || isFromOwnComputer(request);

  app.addHook('onRequest', async (request) => {
    const isPassword = SIGN_IN_PATHS.includes(request.routeOptions.url ?? '');
    if (isPassword && !allowsHttp(request) && !isFromHttpsProxy(request))
      throw new HttpError(403, 'insecureSignIn');
  });

  addRoute(app, publicRoutes.getSignInOptions, async ({ request }) => {
    const [opened, loopbackUrl] = [`http://${request.host}/`, addresses.getOwnUrl()];
    const isAtNetworkAddress =
      isFromOwnComputer(request) &&
      opened !== loopbackUrl &&
      addresses.listInSystemOrder().some(({ url }) => new URL(url).href === opened);
    return { allowsHttp: allowsHttp(request), ...(isAtNetworkAddress && { loopbackUrl }) };
  });

  addLevelTransferRoutes(app);
}

/** A browser keeps each address's storage separate, so the levels wait here while it changes its address. */
function addLevelTransferRoutes(app: FastifyInstance): void {
  let latest: ({ readonly key: string } & ResponseOf<typeof publicRoutes.collectLevels>) | undefined;
  void app.register(async (transfer) => {
    transfer.addHook('onRequest', async (request) => {
      if (!isFromOwnComputer(request)) throw new HttpError(403, 'insecureSignIn');
    });
    addRoute(transfer, publicRoutes.depositLevels, async ({ readBody }) => {
      latest = { key: newId(), levels: readBody().levels };
      return { key: latest.key };
    });
    addRoute(transfer, publicRoutes.collectLevels, async ({ params }) => {
      if (latest?.key !== params.key) throw new HttpError(404, 'noTransfer');
      return { levels: latest.levels };
    });
  });
}

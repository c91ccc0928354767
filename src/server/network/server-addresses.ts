import type { AddressInfo } from 'node:net';
import type { FastifyInstance } from 'fastify';
import { admissionRoutes, type JoinAddress } from '#api';
import { addRoute } from '../http/add-route.ts';
import { HttpError } from '../http/requests.ts';
import type { Queries } from '../store/database.ts';
import { ALL_INTERFACES, listAddresses, type NetworkInterfaces, rankAddresses } from './adapters.ts';
import { isFromOwnComputer } from './connection.ts';

const CHOICE = 'joinAddress';

/** Returns the address at which the server's own computer opens it. */
export function toOwnUrl(host: string, port: number): string {
  const name = host === ALL_INTERFACES || host === '::' ? '127.0.0.1' : host;
  return `http://${name.includes(':') ? `[${name}]` : name}:${port}/`;
}

/** The addresses of a server that is listening. Adapters can come and go, so they are read for each call. */
export class ServerAddresses {
  private readonly db: Queries;
  private readonly getBinding: () => AddressInfo;
  private readonly getInterfaces: () => NetworkInterfaces;

  constructor(db: Queries, getBinding: () => AddressInfo, getInterfaces: () => NetworkInterfaces) {
    this.db = db;
    this.getBinding = getBinding;
    this.getInterfaces = getInterfaces;
  }

  getOwnUrl(): string {
    const { address, port } = this.getBinding();
    return toOwnUrl(address, port);
  }

  listInSystemOrder(): readonly JoinAddress[] {
    const { address, port } = this.getBinding();
    return listAddresses(this.getInterfaces(), address, port);
  }

  /** The address for trainees comes first. */
  async list(): Promise<readonly JoinAddress[]> {
    const row = await this.db
      .selectFrom('facts')
      .select('value')
      .where('name', '=', CHOICE)
      .executeTakeFirst();
    return rankAddresses(this.listInSystemOrder(), row && JSON.parse(row.value));
  }

  async select(address: JoinAddress): Promise<void> {
    const value = JSON.stringify(address);
    await this.db
      .insertInto('facts')
      .values({ name: CHOICE, value })
      .onConflict((conflict) => conflict.column('name').doUpdateSet({ value }))
      .execute();
  }

  /**
   * Returns the address to open in the instructor's browser. If a migration has noted that the browser holds custom
   * levels under the first network address, that one is opened once, and its page takes them to the own address.
   */
  async takeStartUrl(): Promise<string> {
    const [first] = this.listInSystemOrder();
    if (first === undefined) return this.getOwnUrl();
    const note = await this.db
      .deleteFrom('facts')
      .where('name', '=', 'levelsAtNetworkAddress')
      .executeTakeFirst();
    return note.numDeletedRows > 0 ? first.url : this.getOwnUrl();
  }
}

/** Adds the instructor's routes for the address that trainees are given. */
export function addAddressRoutes(app: FastifyInstance, addresses: ServerAddresses): void {
  addRoute(app, admissionRoutes.listAddresses, async ({ request }) => ({
    addresses: isFromOwnComputer(request) ? await addresses.list() : [],
  }));

  addRoute(app, admissionRoutes.selectAddress, async ({ request, readBody }) => {
    const { url } = readBody();
    const found = addresses.listInSystemOrder().find((one) => one.url === url);
    if (found === undefined || !isFromOwnComputer(request)) throw new HttpError(404, 'noAddress');
    await addresses.select(found);
    return {};
  });
}

import type { FastifyInstance } from 'fastify';
import {
  admissionSchema,
  levelKeyOf,
  newClassSchema,
  type OrderBody,
  orderBodySchema,
  seatsSchema,
} from '#classroom';
import { createWorld } from '#domain';
import { type CompiledLevel, levelHashOf } from '#levels';
import { makeClass } from './new-class.ts';
import type { Overview } from './overview.ts';
import { Refusal, read } from './requests.ts';
import { newId } from './secrets.ts';
import type { ClassStore } from './store/class-store.ts';

/** The levels that the server can load by id. */
export interface Levels {
  /** Lists only the custom levels in the data folder. `load` also finds built-in levels. */
  ids(): readonly string[];
  load(id: string): CompiledLevel | null;
}

/** The live overview waits only this long, so that one slow run does not freeze the whole table. */
const LIVE_WAIT_MS = 400;

/** Large enough for a level with all its texts. */
const LONGEST_LEVEL = 2_000_000;

/** Validates an uploaded level by checking its hash and creating a world from it. */
function sentLevel(sent: unknown): CompiledLevel {
  const level = sent as CompiledLevel;
  try {
    if (levelHashOf(level) === level.hash && level.objectives.length > 0) {
      createWorld(level.setup, 1);
      return level;
    }
  } catch {
    // A level that throws is rejected in the same way as any other invalid level.
  }
  throw new Refusal(400, 'noLevel', String(level.id).slice(0, 80));
}

/** Finds a level by its key. A level hash is also accepted, and selects the level of the newest class with that hash. */
async function storedLevel(store: ClassStore, key: string): Promise<string | null> {
  const level = await store.level(key);
  if (level !== null) return level;
  const match = (await store.classes()).find(({ settings }) => settings.levelHash === key);
  return match === undefined ? null : store.level(levelKeyOf(match.settings));
}

interface ById {
  readonly Params: { readonly id: string };
}

/** Adds the instructor's routes for managing classes. */
export function addClassRoutes(
  app: FastifyInstance,
  store: ClassStore,
  overview: Overview,
  levels: Levels,
): void {
  app.get('/classes', async () => ({ classes: await store.classes(), levels: levels.ids() }));

  app.post('/classes', { bodyLimit: LONGEST_LEVEL }, async (request) => {
    const { level: sent, ...wanted } = read(newClassSchema, request.body);
    const level = sent === undefined ? levels.load(wanted.levelId) : sentLevel(sent);
    if (level === null) {
      const isThere = levels.ids().includes(wanted.levelId);
      throw new Refusal(isThere ? 400 : 404, isThere ? 'brokenLevel' : 'noLevel', wanted.levelId);
    }
    return makeClass(store, newId(), level, wanted);
  });

  app.delete<ById>('/classes/:id', async ({ params }) => {
    for (const { id } of await store.seatsOf(params.id)) await store.database.tell(`line ${id} removed`);
    await store.removeClass(params.id);
    return {};
  });

  app.post<ById>('/classes/:id/admission', async ({ params, body }) => {
    if ((await store.classBy('id', params.id)) === null) throw new Refusal(404, 'noClass');
    await store.setLocked(params.id, read(admissionSchema, body).isLocked);
    return {};
  });

  app.get<ById & { readonly Querystring: { readonly live?: string } }>(
    '/classes/:id/desks',
    async ({ params, query }) => {
      const found = await store.classBy('id', params.id);
      if (found === null) throw new Refusal(404, 'noClass');
      return {
        class: found,
        desks: await overview.desks(found.id, query.live === undefined ? undefined : LIVE_WAIT_MS),
        clock: Date.now(),
      };
    },
  );

  addOrderRoutes(app, store);

  app.post<ById>('/classes/:id/faults', async ({ params, body }) => ({
    faults: await overview.faults(params.id, read(seatsSchema, body).seats),
  }));

  app.get<{ Params: { readonly hash: string } }>('/levels/:hash', async ({ params }) =>
    JSON.parse((await storedLevel(store, params.hash)) ?? 'null'),
  );
}

function addOrderRoutes(app: FastifyInstance, store: ClassStore): void {
  app.get<ById>('/classes/:id/orders', async ({ params }) => ({
    orders: await store.ordersAfter(params.id, 0),
  }));

  app.post<ById>('/classes/:id/orders', async ({ params, body }) => {
    const order = read(orderBodySchema, body) as unknown as OrderBody;
    if ((await store.classBy('id', params.id)) === null) throw new Refusal(404, 'noClass');
    const { withdraw } = order;
    if (withdraw !== undefined) {
      const [planned] = await store.ordersAfter(params.id, withdraw - 1);
      if (planned?.n !== withdraw || planned.at === null) throw new Refusal(400, 'malformed', 'withdraw');
    }
    const n = await store.addOrder(params.id, order, Date.now());
    // The command is stored and will be delivered anyway. Reporting an error would make the instructor repeat
    // it.
    await store.database
      .tell(`orders ${params.id}`)
      .catch((error: unknown) =>
        app.log.warn({ err: error }, 'An instructor command will be delivered late'),
      );
    return { n };
  });
}

/** Adds the instructor's routes for managing individual seats. */
export function addDeskRoutes(app: FastifyInstance, store: ClassStore): void {
  app.post<ById>('/seats/:id/deny', async ({ params }) => {
    await store.clearSeatRequest('id', params.id);
    return {};
  });

  app.post<ById>('/seats/:id/give', async ({ params }) => {
    if (await store.giveSeat(params.id)) await store.database.tell(`line ${params.id} given`);
    return {};
  });

  app.delete<ById>('/seats/:id', async ({ params }) => {
    await store.database.tell(`line ${params.id} removed`);
    await store.removeSeat(params.id);
    return {};
  });

  app.get<ById & { readonly Querystring: { readonly attempt?: string; readonly seq?: string } }>(
    '/seats/:id/log',
    async ({ params, query }) => {
      const seat = await store.seatBy('id', params.id);
      if (seat === null) throw new Refusal(404, 'noSeat');
      const state = await store.state(seat.id);
      const after = Number(query.attempt) === state?.attempt ? Number(query.seq) || 0 : 0;
      return { seat, state, entries: state === null ? [] : (await store.run(seat.id, state, after)).entries };
    },
  );

  app.get<{ Params: { readonly id: string; readonly attempt: string } }>(
    '/seats/:id/attempts/:attempt',
    async ({ params }) => {
      const [seat, current] = await Promise.all([store.seatBy('id', params.id), store.state(params.id)]);
      if (seat === null || current === null) throw new Refusal(404, 'noSeat');
      const states = [...(await store.pastStates(seat.id, 1, current.attempt)), current];
      const state = states.find(({ attempt }) => attempt === Number(params.attempt));
      if (state === undefined) throw new Refusal(404, 'noSeat');
      return { seat, state, entries: (await store.run(seat.id, state)).entries };
    },
  );
}

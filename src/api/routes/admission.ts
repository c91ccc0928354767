import { z } from 'zod/mini';
import { classLockRequestSchema } from '#classroom';
import { readonlyArray, readonlyObject } from '#schema';
import { route } from '../route.ts';

const seatRequestSchema = readonlyObject({
  id: z.string(),
  name: z.string(),
  /** The waiting browser shows the same number, so the instructor can tell who is asking. */
  number: z.string(),
  /** `roster` is an unused name on the roster, and `unlisted` is a new name while the roster has such names. */
  kind: z.enum(['new', 'unlisted', 'roster', 'taken']),
  /** Another browser is asking for the same name. */
  isContested: z.boolean(),
});
export type SeatRequest = z.infer<typeof seatRequestSchema>;

const joinAddressSchema = readonlyObject({ url: z.string(), adapter: z.string(), isVirtual: z.boolean() });
export type JoinAddress = z.infer<typeof joinAddressSchema>;

/** The instructor's routes that control who can join, and at which address. */
export const admissionRoutes = {
  setLock: route('POST', '/class/trainer/classes/:id/admission', { body: classLockRequestSchema }),
  listRequests: route('GET', '/class/trainer/classes/:id/requests', {
    response: readonlyObject({ requests: readonlyArray(seatRequestSchema) }),
  }),
  answerRequests: route('POST', '/class/trainer/classes/:id/requests', {
    body: z.strictObject({ ids: z.array(z.string()), isAdmitted: z.boolean() }),
  }),
  replaceCode: route('POST', '/class/trainer/seats/:id/code'),
  /** The address for trainees comes first. Only a browser on the server's own computer receives any. */
  listAddresses: route('GET', '/class/trainer/addresses', {
    response: readonlyObject({ addresses: readonlyArray(joinAddressSchema) }),
  }),
  selectAddress: route('POST', '/class/trainer/addresses', { body: z.strictObject({ url: z.string() }) }),
};

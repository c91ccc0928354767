import { z } from 'zod';
import { browserLocations, nlbPlugs } from '#domain/selectors';
import { dnsNameSchema } from './field-schemas.ts';

/** The schema for a level's `webAccess` key. */
export const webAccessSchema = z
  .strictObject({
    owaName: dnsNameSchema
      .exactOptional()
      .describe(
        "The host name that browsers use. Defaults to the name of each virtual server. If you set it, add it to each server's `hostHeaders` with a `setProtocolProperties` setup step (I-45).",
      ),
    usersFrom: z
      .partialRecord(z.enum(browserLocations), z.int().min(1).max(100))
      .exactOptional()
      .describe('The relative share of browsers in the subnet (the default) and behind the router.'),
    nlbPlug: z
      .enum(nlbPlugs)
      .exactOptional()
      .describe(
        'Where the NLB hosts are connected. Defaults to a dedicated VLAN. With `switch`, their traffic slows down the other servers (J-2).',
      ),
  })
  .describe('How browsers reach Outlook Web Access.');

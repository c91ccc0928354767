import { z } from 'zod';
import { findNodeByName } from '#domain/selectors';
import { defineStep } from '../definitions.ts';
import { countSchema, nameSchema } from '../fields.ts';
import { omitUndefined } from '../properties.ts';
import { fieldsReferTo } from '../validator.ts';

const softwareSchema = z.strictObject({ node: nameSchema, software: z.enum(['goexchange', 'filterDriver']) });

/** The steps that install and remove third-party software: GOexchange, and a virus scanner's filter driver. */
export const softwareSteps = {
  /**
   * Installs a virus scanner that is not cluster-aware (K-1), or installs or relicenses GOexchange (GX-43).
   * `evs` defaults to the node's only EVS, and `mailboxes` to its number of mailboxes.
   */
  install: defineStep(
    softwareSchema.extend({ evs: nameSchema.optional(), mailboxes: countSchema.optional() }),
    ({ node, software, evs, mailboxes }, { world }) => {
      if (software === 'filterDriver')
        return [{ type: 'injectFault', fault: software, target: { kind: 'node', node } }];
      const type =
        findNodeByName(world, node)?.goexchange === undefined ? 'installGoExchange' : 'licenseGoExchange';
      return [{ type, node, ...omitUndefined({ evs, mailboxes }) }];
    },
    { validate: fieldsReferTo('node') },
  ),
  /**
   * Removes GOexchange with its jobs and history, or the scanner, whose driver unloads at the next restart.
   */
  uninstall: defineStep(
    softwareSchema,
    ({ node, software }) => [
      software === 'goexchange'
        ? { type: 'uninstallGoExchange', node }
        : { type: 'controlVirusScanner', node, action: 'uninstall' },
    ],
    { validate: fieldsReferTo('node'), isAlreadyDone: (reason) => reason === 'goexchange.notInstalled' },
  ),
};

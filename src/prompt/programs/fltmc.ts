import { sameName } from '#domain/selectors';
import { failWith, line, rejectArgument, serverProgram } from '../network/output.ts';
import { blankLine, columnar, outputResponse, rawLine } from '../responses.ts';

/** The virus scanner's filter driver. */
const SCANNER_FILTER = 'VScanFlt';
/** An altitude in the range that Windows reserves for antivirus filters [SIM]. */
const SCANNER_ALTITUDE = 328_400;

/** Simulates `fltmc`. The scanner's driver stays loaded until a restart after its removal (K-2). */
export const fltmc = serverProgram('help.fltmc', ({ args }, { virusScanner }) => {
  const [verb = 'filters', name] = args;
  const isLoaded = virusScanner !== undefined;
  if (sameName(verb, 'help')) return outputResponse([line('help.fltmc')]);
  if (sameName(verb, 'unload')) {
    if (name === undefined) return failWith('help.fltmc');
    return failWith(isLoaded && sameName(name, SCANNER_FILTER) ? 'fltmc.cannotUnload' : 'fltmc.notFound', {
      name,
    });
  }
  if (!sameName(verb, 'filters') || name !== undefined) return rejectArgument(name ?? verb, 'help.fltmc');
  if (!isLoaded) return outputResponse([line('fltmc.none')]);
  const row = rawLine(`${SCANNER_FILTER.padEnd(20)}${String(SCANNER_ALTITUDE).padEnd(10)}0`);
  return outputResponse([blankLine, ...columnar(line('fltmc.heading'), row)]);
});

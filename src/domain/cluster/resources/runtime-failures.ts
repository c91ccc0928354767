/** Failure reasons that the health thread detects while the resource is online (E-40, E-45). */
export const runtimeFailures: readonly string[] = ['sick', 'hung', 'crashed'];

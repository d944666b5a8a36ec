/**
 * An action on an entity, such as `info:read`, or `uri:/lnrpc.State/GetState` for a single method.
 */
export interface Permission {
  readonly entity: string;
  readonly action: string;
}

/** Parses permissions written as `entity:action`, separated by spaces. */
export function parsePermissions(text: string): readonly Permission[] {
  return text.split(" ").map((item) => {
    const colon = item.indexOf(":");
    return { entity: item.slice(0, colon), action: item.slice(colon + 1) };
  });
}

/** Formats a permission as `entity:action`. */
export function formatPermission({ entity, action }: Permission): string {
  return `${entity}:${action}`;
}

/**
 * Sorts permissions by entity and action, and removes duplicates. Mirrors: macaroon-bakery
 * CanonicalOps.
 */
export function canonical(permissions: readonly Permission[]): readonly Permission[] {
  const unique = new Map(
    permissions.map((permission) => [`${permission.entity}\0${permission.action}`, permission]),
  );
  return [...unique.values()].sort(
    (a, b) => compare(a.entity, b.entity) || compare(a.action, b.action),
  );
}

function compare(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

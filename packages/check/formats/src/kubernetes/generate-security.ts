/** The pod settings that Pod Security's `restricted` level requires, as whole lines of a pod template. */
export const podSecurity = `      # With each container's securityContext, this meets Pod Security's level "restricted".
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
`;

/** The container field that Pod Security's `restricted` level requires. */
export const containerSecurity =
  "securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }";

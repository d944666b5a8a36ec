// This path is only a name, kept for existing importers. Install it with a replace directive: see README.md.
module github.com/leaderlab/leaderlab/clients/go

go 1.27

maitred_room(safeguard)
